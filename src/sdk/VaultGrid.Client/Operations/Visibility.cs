using System.Runtime.CompilerServices;

// The table of operations is no public API: the relay serves it, and the rights check enforces it.
[assembly: InternalsVisibleTo("vaultgrid-relay")]
[assembly: InternalsVisibleTo("VaultGrid.Client.Grains")]
[assembly: InternalsVisibleTo("VaultGrid.Grains.Tests")]
