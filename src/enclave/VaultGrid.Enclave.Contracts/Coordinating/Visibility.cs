using System.Runtime.CompilerServices;

// Silos and tests share the coordinator. It is no part of the package's API.
[assembly: InternalsVisibleTo("VaultGrid.Grains")]
[assembly: InternalsVisibleTo("VaultGrid.Grains.Tests")]
[assembly: InternalsVisibleTo("VaultGrid.Enclave.Tests")]
