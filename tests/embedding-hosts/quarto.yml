# The environment in which make test-hosts installs Quarto. PyPI has no wheel of it.
channels: [conda-forge, nodefaults]
dependencies: [quarto=1.9.38]
