using System.Text;

namespace VaultGrid.Chain.Evm;

/// <summary>Coin that a call hands over.</summary>
internal readonly record struct CallPayment(EthereumAddress From, EthereumAddress To, UInt256 Amount);

/// <summary>A transaction whose trace is needed, with what its sender pays.</summary>
internal sealed record TracedCall(Hash256 Transaction, CallPayment Own);

/// <summary>The coin that contracts paid in one transaction, from a trace in the form of geth's <c>callTracer</c>.</summary>
internal sealed class CallTrace
{
    private readonly List<CallPayment> _payments = [];
    private EthereumAddress? _topCaller;
    private EthereumAddress? _topCallee;

    /// <summary>Null from older nodes, which keep the block's order instead.</summary>
    public Hash256? Transaction { get; private set; }

    /// <summary>An item of a block's traces; null where it has an error in the place of a trace.</summary>
    public static CallTrace? ReadItem(ref Utf8JsonReader json)
    {
        var (trace, hash) = (default(CallTrace), default(Hash256?));
        for (json.Expect(JsonTokenType.StartObject); json.NextMember(out var name); json.Skip())
        {
            if (name.SequenceEqual("txHash"u8))
                hash = EvmJson.Hash(json.ValueSpan);
            else if (name.SequenceEqual("result"u8))
                trace = Read(ref json);
        }

        trace?.Transaction = hash;
        return trace;
    }

    /// <exception cref="FormatException">It is no such trace.</exception>
    public static CallTrace Read(ref Utf8JsonReader json)
    {
        var trace = new CallTrace();
        trace.ReadFrame(ref json, isTop: true);
        return trace;
    }

    /// <summary>Transfers are numbered among themselves, since nodes differ in which other frames they show.</summary>
    public IEnumerable<ValueTransfer> TransfersOf(TracedCall call)
    {
        // On ZKsync Era the top frame is the bootloader's. Below it are the sender's own payment, and the advance on its fee.
        var isBootloaded = _topCaller is { } caller && caller != call.Own.From;
        var isOwnDue = isBootloaded;
        foreach (var (place, paid) in _payments.Index())
        {
            if (isOwnDue && paid == call.Own)
                isOwnDue = false;
            else if (!isBootloaded || (paid.To != _topCallee && paid.From != _topCallee))
                yield return new(
                    call.Transaction.ToString(),
                    $"{TransferPlaces.Call}{place + 1}",
                    paid.From.ToString(),
                    paid.To.ToString(),
                    paid.Amount
                );
        }
    }

    // DELEGATECALL repeats its parent's value, and CALLCODE pays the caller itself.
    private static bool Pays(ReadOnlySpan<byte> type) =>
        Ascii.EqualsIgnoreCase(type, "CALL"u8)
        || Ascii.EqualsIgnoreCase(type, "CREATE"u8)
        || Ascii.EqualsIgnoreCase(type, "CREATE2"u8)
        || Ascii.EqualsIgnoreCase(type, "SELFDESTRUCT"u8);

    private void ReadFrame(ref Utf8JsonReader json, bool isTop)
    {
        ReadOnlySpan<byte> type = [],
            from = [],
            to = [],
            value = "0x0"u8;
        var (first, hasFailed) = (_payments.Count, false);
        for (json.Expect(JsonTokenType.StartObject); json.NextMember(out var name); json.Skip())
        {
            if (name.SequenceEqual("type"u8))
                type = json.ValueSpan;
            else if (name.SequenceEqual("from"u8))
                from = json.ValueSpan;
            else if (name.SequenceEqual("to"u8))
                to = json.ValueSpan;
            else if (name.SequenceEqual("value"u8))
                value = json.ValueSpan;
            else if (name.SequenceEqual("calls"u8))
                ReadFrames(ref json);
            else if (name.SequenceEqual("error"u8) || name.SequenceEqual("revertReason"u8))
                hasFailed = true;
        }

        // A frame that failed undoes all below it, though those show no error themselves. ZKsync Era gives only a revert's reason.
        if (hasFailed && !isTop)
            _payments.RemoveRange(first, _payments.Count - first);
        else if (type.IsEmpty)
            throw new FormatException("A frame has a type.");
        else if (isTop)
            (_topCaller, _topCallee) = (from.IsEmpty ? null : EvmJson.Address(from), to.IsEmpty ? null : EvmJson.Address(to));
        else if (!value.SequenceEqual("0x0"u8) && Pays(type))
            Insert(first, new(EvmJson.Address(from), EvmJson.Address(to), EvmJson.Number(value)));
    }

    private void ReadFrames(ref Utf8JsonReader json)
    {
        for (json.Expect(JsonTokenType.StartArray); json.NextItem(); )
            ReadFrame(ref json, isTop: false);
    }

    // A call pays before those that it makes, in whatever order a node writes its members.
    private void Insert(int place, CallPayment payment)
    {
        if (!payment.Amount.IsZero && payment.From != payment.To)
            _payments.Insert(place, payment);
    }
}
