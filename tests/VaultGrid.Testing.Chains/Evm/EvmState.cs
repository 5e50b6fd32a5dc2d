using System.Collections.Immutable;

namespace VaultGrid.Testing.Chains;

/// <summary>Nonces and balances. Each block keeps its own, so old blocks can be asked about and nothing has to be undone.</summary>
internal sealed record EvmState
{
    // Never enumerated: their order is that of hash codes.
    private ImmutableDictionary<EthereumAddress, ulong> Nonces { get; init; } = [];

    private ImmutableDictionary<(EthereumAddress Holder, bool IsToken), BigInteger> Balances { get; init; } = [];

    public ulong NonceOf(EthereumAddress account) => Nonces.GetValueOrDefault(account);

    public BigInteger BalanceOf(EthereumAddress holder, bool isToken = false) => Balances.GetValueOrDefault((holder, isToken));

    public EvmState UseNonce(EthereumAddress account) => this with { Nonces = Nonces.SetItem(account, NonceOf(account) + 1) };

    public EvmState Add(EthereumAddress holder, BigInteger amount, bool isToken = false) =>
        this with
        {
            Balances = Balances.SetItem((holder, isToken), BalanceOf(holder, isToken) + amount),
        };

    public EvmState After(EvmMove move) => Add(move.From, -move.Amount, move.IsToken).Add(move.To, move.Amount, move.IsToken);
}

internal sealed record EvmMove(EthereumAddress From, EthereumAddress To, BigInteger Amount, bool IsToken = false);
