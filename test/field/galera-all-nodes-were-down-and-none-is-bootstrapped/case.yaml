source: https://github.com/adfinis/openshift-mariadb-galera/issues/19
program: mariadb 10.2, galera 3
command: doctor
answer: 'After the power failure no primary component is left to join: the node with the newest data has to be bootstrapped.'
names:
  - 'bootstrap|galera_new_cluster|wsrep.new.cluster'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
