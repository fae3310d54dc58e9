# The environment in which make proofs installs a Node for the newest npm, which does not run on Node 20.
channels: [conda-forge, nodefaults]
dependencies: [nodejs=26.10.0]
