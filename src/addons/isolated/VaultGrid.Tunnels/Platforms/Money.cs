namespace VaultGrid.Tunnels;

/// <summary>Amounts are stored and sent as whole millionths of their currency.</summary>
public static class Money
{
    private const decimal Million = 1_000_000;

    public static decimal Of(long millionths) => millionths / Million;

    public static long Millionths(decimal amount) => (long)decimal.Round(amount * Million);
}
