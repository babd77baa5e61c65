// Finds a usable Python on a node, and adds the functions that old versions lack.

/**
 * A shell expression for the first Python found. RHEL 8 always has platform-python. EL 7, on which SSM On-Prem 8 and
 * ZStack 3 run, has only 2.7.
 */
export const python =
  '"$(command -v python3 || command -v /usr/libexec/platform-python || command -v python2.7 || echo python3)"'

/** A shell command that fails unless Python 2.7 or newer is available. */
export const hasPython = `${python} -c 'import sys; sys.exit(sys.version_info < (2, 7))' 2>/dev/null`

/** Like `hasPython`, but prints the reason and exits the shell. */
export const requirePython = `${hasPython} || { echo 'there is no Python 2.7 or newer' >&2; exit 1; }`

/** Python code that adds `time.monotonic_ns` and `time.time_ns` to versions before 3.7. */
export const clocksInNs = `import time
if not hasattr(time, 'monotonic_ns'):
    import ctypes
    library, moment = ctypes.CDLL(None), ctypes.c_long * 2
    def monotonic():
        now = moment()
        library.clock_gettime(1, now)
        return now[0] * 1000000000 + now[1]
    time.monotonic_ns, time.time_ns = monotonic, lambda: int(time.time() * 1e9)`
