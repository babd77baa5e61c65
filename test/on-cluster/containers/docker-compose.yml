# Two idle containers without fixed addresses. One has a restart policy; the other ends with its service, a child.
services:
  node:
    image: ${HAYWIRE_BASE_IMAGE}
    command: [tail, -f, /dev/null]
    restart: always
    stop_signal: SIGKILL
    mem_limit: 128m
    user: nobody
    environment: { GREETING: hello }
  peer:
    image: ${HAYWIRE_BASE_IMAGE}
    command: [sh, -c, 'echo started; tail -f /dev/null; exit']
    cpus: ${PEER_CPUS:-0.5}
    # The sidecar must also reach a node that lacks the default profile.
    security_opt: [apparmor=unconfined]
    stop_signal: SIGKILL
