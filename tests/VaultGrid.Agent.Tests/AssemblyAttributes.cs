using System.Runtime.Versioning;
using VaultGrid.Agent.Tests;

[assembly: AssemblyFixture(typeof(PatientSilos))]
[assembly: AssemblyFixture(typeof(AgentGrid))]
[assembly: CollectionBehavior(DisableTestParallelization = true)]
[assembly: SupportedOSPlatform("linux")]
