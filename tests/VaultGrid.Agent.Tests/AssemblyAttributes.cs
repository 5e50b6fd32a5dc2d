using System.Runtime.Versioning;
using VaultGrid.Agent.Tests;

[assembly: AssemblyFixture(typeof(PatientSilos))]
[assembly: AssemblyFixture(typeof(AgentGrid))]
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]
[assembly: SupportedOSPlatform("linux")]
