namespace VaultGrid.Cli.Dpk;

/// <summary>The files of a registry's operator. Once it is deployed only the network file is needed, and every device has that.</summary>
internal sealed record RegistryFolder(string Directory)
{
    public string Network => Path.Combine(Directory, "network.json");

    public string Rules => Path.Combine(Directory, "rules.txt");

    public string Descriptor => Path.Combine(Directory, "descriptor.json");

    public string Founder => Path.Combine(Directory, "founder.key");

    public string ManagerKey => Path.Combine(Directory, "manager.key");
}
