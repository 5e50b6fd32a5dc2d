namespace VaultGrid.Crypto.Fields;

/// <summary>Four results that were computed side by side.</summary>
internal struct Four<T>
    where T : struct
{
    public T A,
        B,
        C,
        D;
}
