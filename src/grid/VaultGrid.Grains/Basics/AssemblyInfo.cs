using System.Runtime.CompilerServices;

[assembly: InternalsVisibleTo("VaultGrid.Cli.Tests")]
