package check_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

var commitTask = programTask{"kafka-pubsub", "when-to-commit"}

// consumeFunction matches the function that the learner changes.
var consumeFunction = regexp.MustCompile(`(?s)def consume\(.*?\n\n\n`)

// countsPending follows that function, and removes an entry from the list pending for each confirmed commit.
const countsPending = `
pending = []
CONNECTION["on_commit"] = lambda error, partitions: pending and pending.pop()`

func TestAConsumerIsJudgedByWhatACrashWouldCost(t *testing.T) {
	for name, c := range map[string]struct{ body, why string }{
		"a commit after each small batch": {`
    while running():
        for order in consumer.consume(8, 0.5):
            if not order.error():
                bill(order)
        commit(consumer)`, ""},
		"explicit offsets": {`
    done, count = {}, 0
    while running():
        order = consumer.poll(1)
        if order is None or order.error():
            continue
        bill(order)
        done[order.partition()] = TopicPartition("orders", order.partition(), order.offset() + 1)
        count += 1
        if count % 5 == 0:
            try:
                consumer.commit(offsets=list(done.values()), asynchronous=False)
            except KafkaException as error:
                print(error)
            done.clear()`, ""},
		"asynchronous commits between those that it waits for": {`
    count = 0
    while running():
        if order := consumer.poll(0.2):
            bill(order)
            count += 1
            consumer.commit() if count % 10 else commit(consumer)`, ""},
		"a warning about an order's timestamp": {`
    while running():
        for order in (orders := consumer.consume(10, timeout=0.2)):
            bill(order)
            if time.time() - order.timestamp()[1] / 1000 > 60:
                print("WARN this order has waited for more than a minute")
        if orders:
            commit(consumer)`, ""},
		"a producer for dead letters": {`
    from confluent_kafka import Producer
    dead_letters = Producer({"bootstrap.servers": CONNECTION["bootstrap.servers"]})
    while running():
        for order in (orders := consumer.consume(10, timeout=0.2)):
            try:
                bill(order)
            except ValueError:
                dead_letters.produce("orders-dead", order.value(), order.key())
                dead_letters.flush()
        if orders:
            commit(consumer)`, ""},
		"pending commits that on_commit counts": {`
    while running():
        if order := consumer.poll(timeout=0.2):
            bill(order)
            if len(pending) < 8:
                pending.append(order)
                consumer.commit(order, asynchronous=True)
            else:
                commit(consumer)` + countsPending, ""},
		"a pause until a commit is confirmed": {`
    while running():
        for order in (orders := consumer.consume(10, timeout=0.2)):
            bill(order)
        if orders:
            pending.append(orders)
            consumer.commit()
            consumer.pause(consumer.assignment())
            while pending:
                consumer.poll(0)
            consumer.resume(consumer.assignment())` + countsPending, ""},
		"a commit of the positions": {`
    while running():
        for order in (orders := consumer.consume(10, timeout=0.2)):
            bill(order)
        try:
            consumer.commit(offsets=consumer.position(consumer.assignment()), asynchronous=False)
        except KafkaException as error:
            print(error)`, ""},

		"store_offsets with automatic storing": {`
    while running():
        if order := consumer.poll(0.2):
            bill(order)
            consumer.store_offsets(order)`, "KafkaError{code=_INVALID_ARG"},
		"a misspelt method": {`
    consumer.pol(0.2)`, "AttributeError: 'Consumer' has no attribute 'pol'"},
		"a commit after each order": {`
    while running():
        if order := consumer.poll(0.2):
            bill(order)
            commit(consumer)`, "bills only 50 orders per second instead of 100"},
		"an asynchronous commit after each order": {`
    while running():
        if order := consumer.poll(0.2):
            bill(order)
            consumer.commit(asynchronous=True)`, "so that a commit takes 6 s, a crash can repeat"},
		"a short interval": {`
    last = time.time()
    while running():
        if order := consumer.poll(0.2):
            bill(order)
        if time.time() - last > 0.2:
            commit(consumer)
            last = time.time()`, "a crash can repeat"}, // with a backlog, which a stall of this machine also creates
		"a commit before the tenth order is billed": {`
    count = 0
    while running():
        if order := consumer.poll(0.2):
            count += 1
            if count % 10 == 0:
                commit(consumer)
            bill(order)`, "a crash can lose 1 order:"},
		"one order too many": {`
    count = 0
    while running():
        if order := consumer.poll(0.2):
            bill(order)
            count += 1
        if count > 10:
            commit(consumer)
            count = 0`, "a crash can repeat 11 orders"},
		"a commit within a large batch": {`
    while running():
        for i, order in enumerate(consumer.consume(100, 1), 1):
            bill(order)
            if i % 10 == 0:
                commit(consumer)
        commit(consumer)`, "a crash can lose"},
		"a commit of the tenth order's partition": {`
    count = 0
    while running():
        if order := consumer.poll(0.2):
            bill(order)
            count += 1
            if count % 10 == 0:
                try:
                    consumer.commit(order, asynchronous=False)
                except KafkaException:
                    pass`, "a crash can repeat"},
		"every tenth offset": {`
    while running():
        if order := consumer.poll(0.2):
            bill(order)
            if order.offset() % 10 == 0:
                commit(consumer)`, "a crash can repeat"},
		"a set of the billed orders in memory": {`
    seen = set()
    while running():
        if (order := consumer.poll(0.2)) and order.value() not in seen:
            bill(order)
            seen.add(order.value())`, "a crash can repeat 600 orders"},
		"a buffer that a rebalance commits": {`
    buffer = []
    while running():
        if order := consumer.poll(0.2):
            buffer.append(order)
        if len(buffer) == 10:
            for order in buffer:
                bill(order)
            commit(consumer)
            buffer = []`, "if other consumers join the group, a crash can lose"},
		"a commit that must not fail": {`
    while running():
        if orders := consumer.consume(10, 0.2):
            for order in orders:
                bill(order)
            consumer.commit(asynchronous=False)`, "in progress\"}\nthe case: the brokers refuse one commit"},
		"no billing": {`
    while running():
        consumer.poll(0.2)`, "bills only 0 of 600 orders"},
	} {
		t.Run(name, func(t *testing.T) {
			function := "def consume(consumer):" + c.body + "\n\n\n"
			program := consumeFunction.ReplaceAllLiteralString(commitTask.solution(t), function)

			if why := commitTask.rejection(t, program); c.why == "" {
				require.Empty(t, why)
			} else {
				require.Contains(t, why, c.why)
			}
		})
	}
}

func TestAutomaticCommitsCanLoseTheOrderThatIsBeingBilled(t *testing.T) {
	program, err := labs.Replacement{Old: `"enable.auto.commit": False`, New: `"enable.auto.commit": True`}.
		Apply(commitTask.solution(t))

	require.NoError(t, err)
	require.Contains(t, commitTask.rejection(t, program), "a crash can lose 1 order:")
}
