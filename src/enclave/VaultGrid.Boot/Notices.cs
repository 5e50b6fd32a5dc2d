namespace VaultGrid.Boot;

/// <summary>What the image says on its console before the enclave speaks.</summary>
internal static class Notices
{
    public static void Say(string sentence) => Console.Error.WriteLine($"vaultgrid-boot: {sentence}");
}
