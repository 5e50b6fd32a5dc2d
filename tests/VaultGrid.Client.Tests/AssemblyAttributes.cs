using System.Runtime.Versioning;
using VaultGrid.Client.Tests;

[assembly: AssemblyFixture(typeof(PatientSilos))]
[assembly: AssemblyFixture(typeof(KeyGrid))]
[assembly: CollectionBehavior(DisableTestParallelization = true)]
[assembly: SupportedOSPlatform("linux")]
