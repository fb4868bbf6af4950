"""The gRPC service shop.Bank. Its responses are the message google.protobuf.Int32Value."""

import sys
import time
from concurrent.futures import ThreadPoolExecutor

import grpc

charges = 0


def count(request, context):
    return bytes([8, charges])


def charge(request, context):
    global charges
    time.sleep(0.05)  # its work, which a cancellation ends
    charges += context.is_active()
    return count(request, context)


methods = {"Charge": grpc.unary_unary_rpc_method_handler(charge), "Count": grpc.unary_unary_rpc_method_handler(count)}
server = grpc.server(ThreadPoolExecutor(), [grpc.method_handlers_generic_handler("shop.Bank", methods)])
server.add_insecure_port(sys.argv[1])
server.start()
server.wait_for_termination()
