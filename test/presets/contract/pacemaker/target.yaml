name: contract-pacemaker
extends: pacemaker
compose: docker-compose.yml
endpoints: { web: 'http://10.94.2.200/' }
onNodes:
  env: { VIP: 10.94.2.200, RESOURCE: ClusterIP }
  services: [pacemakerd, corosync]
