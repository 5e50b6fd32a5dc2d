[assembly: AssemblyFixture(typeof(PatientSilos))]
