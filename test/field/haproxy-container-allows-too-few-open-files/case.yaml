source: https://github.com/docker-library/haproxy/issues/142
program: haproxy 2.3
command: doctor
answer: 'The container has a limit of 1024 open files, less than maxconn needs: raise it with --ulimit nofile, or lower maxconn.'
names:
  - 'ulimit|nofile|maxconn'
added: 2026-12-26T14:00:00Z
labelled: model
first: found
