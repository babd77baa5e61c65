name: idle-containers
system: described
compose: docker-compose.yml
nodes: [{ service: node }, { service: peer }]
dataDirectories: [/data, /var/lib/more]
endpoints: { none: { command: 'true' } }
