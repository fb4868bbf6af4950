from plumbing import read, serve, write, write_if


def add(name, amount):
    for _ in range(100):
        value, version = read(name)
        if write_if(name, value + amount, version):
            return value + amount
    write(name, value + amount)  # give up and force it
    return value + amount


serve(add)
