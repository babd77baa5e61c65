# A cluster of files in the working directory.
name: files
system: generic
nodes:
  - { name: a, addresses: { public: 127.0.0.1 } }
  - { name: b, addresses: { public: 127.0.0.2 } }
endpoints: { service: { command: 'true' } }
faults:
  mark:
    do: { clientCommand: touch marked-$HAYWIRE_NODE }
    prove: { clientCommand: test -e marked-$HAYWIRE_NODE }
    undo: { clientCommand: rm -f marked-$HAYWIRE_NODE }
limits: { recoveryWatch: 1s }
