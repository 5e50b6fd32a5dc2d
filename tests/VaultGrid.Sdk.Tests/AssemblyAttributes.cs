using System.Runtime.Versioning;
using VaultGrid.Sdk.Tests;

[assembly: AssemblyFixture(typeof(PatientSilos))]
[assembly: AssemblyFixture(typeof(WalletGrid))]
[assembly: CollectionBehavior(DisableTestParallelization = true)]
[assembly: SupportedOSPlatform("linux")]
