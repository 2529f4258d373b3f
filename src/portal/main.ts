process.stderr.write('the portal is not written yet\n');
process.exitCode = 1;
