using System.Runtime.Versioning;
using VaultGrid.Client.Tests;

[assembly: AssemblyFixture(typeof(PatientSilos))]
[assembly: AssemblyFixture(typeof(KeyGrid))]
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
[assembly: SupportedOSPlatform("linux")]
