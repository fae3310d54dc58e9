# The environment in which make test-hosts installs Jekyll and Hugo.
channels: [conda-forge, nodefaults]
dependencies: [hugo=0.162.1, rb-jekyll=3.8.6]
