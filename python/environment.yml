# SPDX-License-Identifier: Apache-2.0
# What tests the wheels and `pip install .`, from conda-forge. tools/wheel makes this environment in the user's cache folder.
name: bezant-python
channels:
  - conda-forge
  - nodefaults
dependencies:
  - python=3.11
  # Building from the sources
  - pip
  - pybind11
  - scikit-build-core
  # The package, its tests and its notebooks
  - cloudpickle
  - pandas
  - tqdm
  - networkx
  - gymnasium
  - simpy
  - matplotlib-base
  - nbclient
  - ipykernel
