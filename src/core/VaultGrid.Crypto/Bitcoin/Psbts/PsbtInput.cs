namespace VaultGrid.Crypto.Bitcoin;

/// <summary>An input of a PSBT.</summary>
public sealed class PsbtInput
{
    private readonly PreviousOutput? _previous;
    private readonly Lazy<Outcome<SpentOutput>> _spent;

    internal PsbtInput(int index, PsbtMap map, TransactionInput spends, PreviousOutput? previous)
    {
        (Index, Map, Spends, _previous) = (index, map, spends, previous);
        _spent = new(() => SpentOutput.Of(this, _previous));
    }

    /// <summary>Its place, from 0.</summary>
    public int Index { get; }

    /// <summary>The output that it spends, and its sequence number.</summary>
    public TransactionInput Spends { get; }

    /// <summary>What signatures must cover, where the PSBT says so.</summary>
    public uint? SignatureHashType => Map.Number(PsbtFields.Input.SignatureHashType);

    /// <summary>The keys that are said to spend it.</summary>
    public IEnumerable<KeyOrigin> Keys => KeyOrigin.Of(Map, PsbtFields.Input.KeyOrigin, PsbtFields.Input.TaprootKeyOrigin);

    /// <summary>True where nothing is left to sign.</summary>
    public bool IsFinal => Map.Find(PsbtFields.Input.FinalScript) is not null || Map.Find(PsbtFields.Input.FinalWitness) is not null;

    /// <summary>The output that it spends, with every check that BIP-174 asks of a signer.</summary>
    /// <returns>
    /// The output; <see cref="RefusalCode.TransactionMalformed"/> where the PSBT says too little of it or contradicts itself.
    /// </returns>
    public Outcome<SpentOutput> Spent => _spent.Value;

    internal PsbtMap Map { get; }

    internal PsbtInput With(PsbtMap map) => new(Index, map, Spends, _previous);

    internal Refusal Refuse(string why) => new(RefusalCode.TransactionMalformed, $"input {Index} of the PSBT: {why}");
}
