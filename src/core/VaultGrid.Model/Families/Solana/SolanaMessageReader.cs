using System.Collections.Immutable;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model.Solana;

/// <summary>Reads the three formats of a message, each in its one encoding, and refuses what validators refuse for its form.</summary>
internal ref struct SolanaMessageReader(ReadOnlySpan<byte> bytes)
{
    private const int OlderLimit = 1232,
        Version1Limit = 4096,
        Version1Signers = 12,
        Version1Items = 64;

    // The bits of version 1's header: two for the fee, and one for each of three limits.
    private const ulong FeeBits = 0b11,
        LimitBits = 0b11100;

    private readonly ReadOnlySpan<byte> _bytes = bytes;
    private WireReader _reader = new(bytes);
    private (int Signers, int ReadOnlySigners, int ReadOnlyOthers) _header;
    private ImmutableArray<SolanaAccount> _accounts = [];
    private Hash256 _lifetime;
    private ulong _priorityFee;
    private bool _hasLookupTables;

    /// <summary>Reads the message at the beginning of the bytes.</summary>
    /// <returns>The message; <c>transaction.malformed</c>, or another code for a whole message that is refused.</returns>
    public Outcome<SolanaMessage> Read()
    {
        var format = _bytes is [>= SolanaMessage.Version0, ..] ? _reader.U8() : 0;
        if (format > SolanaMessage.Version1)
            _reader.Fail($"it is of version {format - SolanaMessage.Version0}, and only legacy messages and versions 0 and 1 are read");
        _header = (_reader.U8(), _reader.U8(), _reader.U8());
        var isVersion1 = format == SolanaMessage.Version1;
        var calls = isVersion1 ? ReadVersion1() : ReadOlder(mayHaveTables: format == SolanaMessage.Version0);
        var length = _bytes.Length - _reader.Rest().Length;
        if (!_hasLookupTables && Fault(calls) is { } fault)
            _reader.Fail(fault);
        if (!_reader.End("the Solana message", out var refusal, RefusalCode.TransactionMalformed))
            return refusal;
        if (_hasLookupTables)
            return new Refusal(
                RefusalCode.InputUnsupported,
                "the message has address lookup tables, whose owner can name a payee after the signing: build it without them, as version 1 if it is too large"
            );

        var size = length + (_header.Signers * SolanaMessage.SignatureSize) + (isVersion1 ? 0 : 1);
        if (size > (isVersion1 ? Version1Limit : OlderLimit))
            return new Refusal(
                RefusalCode.InputTooLarge,
                $"the signed transaction would have {size} bytes, and Solana takes {OlderLimit}, or {Version1Limit} in version 1: split it"
            );

        var accounts = _accounts;
        return new SolanaMessage
        {
            Bytes = _bytes[..length].ToArray(),
            Signers = [.. accounts.Take(_header.Signers).Select(account => account.Address)],
            Lifetime = _lifetime,
            PriorityFee = _priorityFee,
            Instructions =
            [
                .. calls.Select(call => new SolanaInstruction(
                    accounts[call.Program].Address,
                    [.. call.Accounts.Select(place => accounts[place])],
                    call.Data
                )),
            ],
        };
    }

    private List<Call> ReadOlder(bool mayHaveTables)
    {
        ReadAccounts(Length());
        _lifetime = _reader.Hash();
        var calls = new List<Call>();
        for (var left = Length(); left > 0 && !_reader.Failed; left--)
            calls.Add(new Call(_reader.U8(), Take(Length()), Take(Length())));
        for (var left = mayHaveTables ? Length() : 0; left > 0 && !_reader.Failed; left--)
        {
            _ = (Take(SolanaAddress.Size), Take(Length()), Take(Length()));
            _hasLookupTables = true;
        }

        return calls;
    }

    private List<Call> ReadVersion1()
    {
        var bits = Number(sizeof(uint));
        if ((bits & ~(FeeBits | LimitBits)) != 0 || (bits & FeeBits) is not (0 or FeeBits))
            _reader.Fail("its header has unknown bits");
        _lifetime = _reader.Hash();
        var (count, accounts) = (_reader.U8(), _reader.U8());
        if (_header.Signers > Version1Signers || count > Version1Items || accounts > Version1Items)
            _reader.Fail($"it has more than {Version1Signers} signers, or {Version1Items} accounts or instructions");
        ReadAccounts(accounts);
        _priorityFee = (bits & FeeBits) == 0 ? 0 : Number(sizeof(ulong));
        _ = Take((int)ulong.PopCount(bits & LimitBits) * sizeof(uint));

        var headers = new (byte Program, byte Accounts, int Data)[count];
        foreach (ref var header in headers.AsSpan())
            header = (_reader.U8(), _reader.U8(), (int)Number(sizeof(ushort)));
        var calls = new List<Call>();
        foreach (var header in headers)
            calls.Add(new Call(header.Program, Take(header.Accounts), Take(header.Data)));
        return calls;
    }

    private void ReadAccounts(int count)
    {
        var (signers, readOnlySigners, readOnlyOthers) = _header;
        if (readOnlySigners >= signers || signers + readOnlyOthers > count || count > byte.MaxValue + 1)
            _reader.Fail("its header doesn't fit its accounts");
        var accounts = ImmutableArray.CreateBuilder<SolanaAccount>();
        for (var place = 0; place < count && !_reader.Failed; place++)
        {
            var isWritable = place < (place < signers ? signers - readOnlySigners : count - readOnlyOthers);
            accounts.Add(new SolanaAccount(Base58Text.Encode(_reader.Fixed(SolanaAddress.Size)), place < signers, isWritable));
        }

        _accounts = accounts.ToImmutable();
    }

    private readonly string? Fault(List<Call> calls)
    {
        var count = _accounts.Length;
        if (_accounts.DistinctBy(account => account.Address).Count() != count)
            return "it lists an account twice";
        return calls.Exists(call => call.Program == 0 || call.Program >= count || call.Accounts.Any(place => place >= count))
            ? "an instruction names an account that isn't listed, or calls the fee payer"
            : null;
    }

    // Seven bits to a byte, the lowest first. No length of a transaction needs a third byte.
    private int Length()
    {
        var low = _reader.U8();
        if (low < 0x80)
            return low;
        var high = _reader.U8();
        if (high is 0 or >= 0x80)
            _reader.Fail("a length is overlong");
        return (low & 0x7F) | (high << 7);
    }

    private ulong Number(int size)
    {
        var number = 0UL;
        for (var place = 0; place < size; place++)
            number |= (ulong)_reader.U8() << (8 * place);
        return number;
    }

    private byte[] Take(int length) => _reader.Fixed(length).ToArray();

    private sealed record Call(byte Program, byte[] Accounts, byte[] Data);
}
