using System.Collections.Immutable;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// One holder as a small state machine that is taken from a whole enclave: that is brought into each state by the shortest way, and given
/// each input there. No rule of the ceremonies is written down here. Words of a round come when the holder is in that round: earlier ones
/// only wait in its memory, which <see cref="CeremonyWalk"/> tries.
/// </summary>
internal sealed class HolderMachine
{
    private readonly RealHolder _holder;
    private readonly Dictionary<HolderState, ImmutableList<HolderInput>> _ways = new() { [default] = [] };
    private readonly Queue<HolderState> _open = new([default]);
    private readonly List<Move> _moves = [];
    private readonly bool _cutsCalls;
    private HolderState? _at;

    private HolderMachine(RealHolder holder, bool cutsCalls) => (_holder, _cutsCalls) = (holder, cutsCalls);

    // Of two ceremonies of one kind neither is the first.
    private bool IsSymmetric => _holder.IsReshare(0) == _holder.IsReshare(1);

    /// <summary>Every move that the enclave makes.</summary>
    /// <param name="cutsCalls">True where the power fails between the writes of one call too, not only between calls.</param>
    public static IReadOnlyList<Move> Of(RealHolder holder, bool cutsCalls)
    {
        var machine = new HolderMachine(holder, cutsCalls);
        while (machine._open.TryDequeue(out var state))
        {
            // More words are brought until they make a difference.
            foreach (var growing in machine.Inputs(state))
                _ = growing.FirstOrDefault(input => machine.Try(state, input) != state);
        }

        return machine._moves;
    }

    private IEnumerable<HolderInput[]> Inputs(HolderState state)
    {
        foreach (var which in (int[])[0, 1])
        {
            yield return From(HolderAct.Open, 0);
            if (_holder.IsReshare(which))
                yield return From(HolderAct.OpenAlone, 0);
            yield return From(HolderAct.Close, 0);
            yield return From(HolderAct.Dealings, 1, 2);
            if (state[which].HasFlag(Deeds.Acknowledged))
                yield return From(HolderAct.Acknowledgements, 1, 2);
            yield return From(HolderAct.Withdrawals, 0);
            yield return From(HolderAct.Withdrawals, 3);
            if (!state[which].HasFlag(Deeds.Sealed))
                continue;
            yield return From(HolderAct.OtherDealers, 0);
            yield return [new(HolderAct.Seals, which, Against: 2), .. From(HolderAct.Seals, 1, 2)];
            if (state[which].HasFlag(Deeds.Voted))
                yield return From(HolderAct.Votes, 1, 2);
            yield return From(HolderAct.Certificate, 0);

            HolderInput[] From(HolderAct act, params int[] counts) => [.. counts.Select(others => new HolderInput(act, which, others))];
        }

        foreach (var act in (HolderAct[])[HolderAct.Deadline, HolderAct.Crash, HolderAct.PowerFailure])
            yield return [new(act)];
    }

    private HolderState Try(HolderState from, HolderInput input)
    {
        var move = Take(from, input);
        _moves.Add(move);
        if (IsSymmetric)
            _moves.Add(new Move(from.Mirrored(), input with { Which = 1 - input.Which }, move.Said, move.To.Mirrored()));
        _at = move.To == from && input.Cut == 0 ? from : null;
        if (move.To.Next is not null)
            return move.To;
        if (IsNew(move.To) && _ways.TryAdd(move.To, _ways[from].Add(input)))
            _open.Enqueue(move.To);

        // After the last write it is a power failure of its own, and an answer that nobody hears.
        var writes = input.IsFailure || !_cutsCalls ? 0 : _holder.Writes;
        for (var cut = 1; cut < writes; cut++)
            Try(from, input with { Cut = cut });
        return move.To;
    }

    private bool IsNew(HolderState state) => !_ways.ContainsKey(state) && !(IsSymmetric && _ways.ContainsKey(state.Mirrored()));

    private Move Take(HolderState from, HolderInput input)
    {
        try
        {
            if (_at != from)
            {
                _holder.BeginAnew();
                foreach (var earlier in _ways[from])
                    _holder.Take(earlier);
                Assert.Equal(from, _holder.State);
            }

            var move = new Move(from, input, _holder.Take(input), _holder.State);

            // The graph counts on the old share in every state, and on the new one wherever it is called held. After a failure a nonce
            // could come again.
            if (move.To.Next is { } share ? share == ShareState.Held : input.IsFailure || IsNew(move.To))
                _holder.Sign();
            return move;
        }
        catch (Xunit.Sdk.XunitException wrong)
        {
            throw new Xunit.Sdk.XunitException($"{wrong.Message}\n{string.Join('\n', _ways[from].Add(input))}", wrong);
        }
    }

    internal sealed record Move(HolderState From, HolderInput Input, Deeds Said, HolderState To);
}
