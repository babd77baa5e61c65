# The sampler (sampler.py) appends to the flight record itself. The recorder only creates, syncs and deletes the file.


def looker(options):
    return lambda now: None
