namespace VaultGrid.Simulation;

/// <summary>The few strangers whom a desk pays, by their numbers, and who of them is in the address book.</summary>
internal sealed class Payees(World world)
{
    public const int Regular = 1;
    public const int Sanctioned = 4;

    /// <summary>Routine changes add this payee to the book of the first chain, and remove it.</summary>
    public const int Changing = 5;

    private const int Unknown = 6;

    private readonly Condition _listed = new(world);
    private readonly Condition _unlisted = new(world) { IsSet = true };
    private ulong _newestChange;

    /// <summary>True once a removal may have stood beside the policy, against which no quorum pays.</summary>
    public bool HadRemovalAtOnce { get; set; }

    public static IEnumerable<int> FirstBook => Enumerable.Range(Regular, Sanctioned);

    public static int Draw(Dice dice) => dice.Between(Regular, dice.OneIn(4) ? Unknown : Sanctioned - 1);

    public static bool Has(SimulatedChain chain, string address) =>
        Enumerable.Range(Regular, Unknown).Select(chain.Ledger.StrangerAddress).Contains(address);

    public bool MayBeInBook(int payee, TimeSpan since) => payee == Changing ? _listed.WasTrueSince(since) : payee != Unknown;

    public bool MayLackInBook(int payee, TimeSpan since) => payee == Changing ? _unlisted.WasTrueSince(since) : payee == Unknown;

    public bool MayBeBarred(int payee) => payee == Changing && HadRemovalAtOnce;

    /// <summary>A change may take effect from now on, whatever its caller is told.</summary>
    public void OnChanging(ulong policy)
    {
        _newestChange = Math.Max(_newestChange, policy);
        _listed.IsSet = _unlisted.IsSet = true;
    }

    public void OnChanged(ulong policy, bool isListed)
    {
        if (policy == _newestChange)
            (_listed.IsSet, _unlisted.IsSet) = (isListed, !isListed);
    }
}
