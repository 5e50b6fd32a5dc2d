namespace VaultGrid.Enclave.Tests;

/// <summary>Calls on Domains with one thing wrong.</summary>
public sealed class DomainGuardTests : IAsyncLifetime
{
    private static readonly TrustId OtherChain = new(Guid.Empty);

    private readonly DomainGrid _grid = new();
    private Trust _first = null!;
    private Domain _domain = null!;

    // The third has no wrap key for the chain.
    public async ValueTask InitializeAsync()
    {
        await _grid.StartAsync();
        _first = await _grid.FirstAsync(1, 2);
        _domain = await _grid.CreateAsync(1, _first);
    }

    public ValueTask DisposeAsync()
    {
        _grid.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Parameters_and_Domain_are_whole_and_those_of_the_call()
    {
        var (create, rotate) = (Creating(_first), Rotating(_first));

        await _grid[1].RefusesAsync(RefusalCode.CallMalformed, (rotate with { Parameters = rotate.Parameters[..^1] }).Use(_domain));
        await _grid[1].RefusesAsync(RefusalCode.CallInvalid, rotate.Use(_domain), "no use of a master key");
        await _grid[1].RefusesAsync(RefusalCode.CallInvalid, rotate.Create(), "are those of");
        await _grid[1].RefusesAsync(RefusalCode.CallInvalid, create.Rotate(_domain), "are those of");
        await _grid[1].RefusesAsync(RefusalCode.DomainMalformed, rotate.Rotate(null) with { Domain = _domain.ToBytes().AsMemory()[..^1] });
        await _grid[1]
            .RefusesAsync(
                RefusalCode.CallInvalid,
                _grid.Call(DomainParameters.Parse(rotate.Parameters).Value, action: "domain-encrypt").Rotate(_domain),
                "the call's action"
            );
        await _grid[3].RefusesAsync(RefusalCode.TrustUnknown, rotate.Rotate(_domain), "no wrap key");
        await _grid[3].RefusesAsync(RefusalCode.TrustUnknown, create.Create());
        await _grid[3].RefusesAsync(RefusalCode.TrustUnknown, Rewrapping(_first, _domain));
        await _grid[1].AskAsync(rotate.Rotate(_domain));
    }

    [Fact]
    public async Task File_keys_are_for_files_and_for_Domains_that_wrap_them()
    {
        var (header, _) = await _grid.EncryptAsync(1, _domain);
        var signing = await _grid.CreateAsync(1, _first, MasterKeyKind.Ed25519);
        using var fileKey = SecretBytes.Random(FileKeyWrap.KeyLength);

        var other = await _grid.CreateAsync(1, _first, id: _grid.Other);
        await _grid[1].RefusesAsync(RefusalCode.FileTampered, _grid.Decrypting(other, header).Use(other), "another Domain");
        await _grid[1].RefusesAsync(RefusalCode.DomainUse, _grid.Decrypting(signing, header).Use(signing));
        await _grid[1]
            .RefusesAsync(
                RefusalCode.FileMalformed,
                _grid.Call(new DomainParameters.DecryptFile(_domain.Keys.Hash, new byte[FileHeader.Length])).Use(_domain)
            );
        await _grid[1]
            .RefusesAsync(
                RefusalCode.FileMalformed,
                (await _grid.EncryptingAsync(1, _domain, fileKey, new byte[FileHeader.StreamPartLength])).Use(_domain)
            );
    }

    [Fact]
    public async Task A_Domain_that_is_full_gets_no_more_master_keys()
    {
        while (_domain.Keys.Masters.Length < DomainKeys.MasterLimit)
            _domain = _grid.Keys(await _grid[1].AskAsync(Rotating(_first).Rotate(_domain))).Under(_first);
        await _grid[1].RefusesAsync(RefusalCode.DomainUse, Rotating(_first).Rotate(_domain));
    }

    [Fact]
    public async Task A_node_that_is_no_member_any_more_does_nothing_with_Trusts_and_Domains()
    {
        var next = _grid.SignedBy(await _grid.BodyAsync(_first.Body, [1, 2]), 1, 2, 3);
        using var dismissed = _grid[1].Inside.Showing(state => state with { Membership = TestGrid.Membership([2, 3]) });

        await _grid[1].RefusesAsync(RefusalCode.NodeNotMember, Creating(_first).Create());
        await _grid[1].RefusesAsync(RefusalCode.NodeNotMember, Rotating(_first).Rotate(_domain));
        await _grid[1].RefusesAsync(RefusalCode.NodeNotMember, Rewrapping(_first, _domain));
        await _grid[1].RefusesAsync(RefusalCode.NodeNotMember, DomainGrid.Sealing(next));
        await _grid[1].RefusesAsync(RefusalCode.NodeNotMember, _grid.Bootstrapping(next));
        await _grid[1].RefusesAsync(RefusalCode.NodeNotMember, new ChainKeyCall(OtherChain, WrapKeyKind.P256));
    }

    [Fact]
    public async Task Whoever_has_retired_does_nothing_under_a_Trust_that_names_it_again()
    {
        var second = await _grid.NextAsync(_first, sealer: 1, 1);
        var third = await _grid.NextAsync(second, sealer: 1, 1, 2);
        await _grid.LearnAsync(2, _first, second);
        await _grid[2].AskAsync(new RetireChainCall(_grid.Chain));
        await _grid.LearnAsync(2, third);

        await _grid[2].RefusesAsync(RefusalCode.TrustRetired, Creating(third).Create());
        await _grid[2].RefusesAsync(RefusalCode.TrustRetired, Rotating(third).Rotate(_domain));
        await _grid[2]
            .RefusesAsync(
                RefusalCode.TrustRetired,
                DomainGrid.Sealing(
                    _grid.SignedBy(TrustBody.Create(third.Body, _grid.Chain, third.Body.Hsms, third.Body.Operators, 3).Value, 1, 2, 3)
                )
            );
    }

    [Fact]
    public async Task A_Domain_is_rewrapped_within_its_chain_with_its_Trust_at_hand()
    {
        var foreign = await _grid.CreateAsync(1, await OfOtherChainAsync());
        var second = await _grid.NextAsync(_first, sealer: 1, 1, 2);
        Assert.Equal(RefusalCode.TrustChain, await NotRewrappedAsync(second, foreign));

        _grid.Restart(1);
        await _grid.LearnAsync(1, second);
        await _grid[1].RefusesAsync(RefusalCode.TrustUnknown, Rewrapping(second, _domain), "isn't at hand");
        await _grid.LearnAsync(1, _first);
        Assert.IsType<RewrappedDomain.Next>(Assert.Single(await _grid[1].AskAsync(Rewrapping(second, _domain))));
    }

    [Fact]
    public async Task A_Domain_that_brings_the_other_side_of_a_fork_does_not_count()
    {
        var (one, other) = (await _grid.NextAsync(_first, sealer: 1, 1), await _grid.NextAsync(_first, sealer: 2, 1, 2));
        _domain = await _grid.CreateAsync(2, other, first: _first.Hash);

        await _grid[3].RefusesAsync(RefusalCode.TrustChain, new VerifyDomainCall(_domain.ToBytes(), [_first.ToBytes(), one.ToBytes()]));
        Refused.With(RefusalCode.TrustForked, await _grid[1].TryAsync(Rotating(other).Rotate(_domain)));
        Assert.NotNull(Assert.Single(await _grid[1].AskAsync(new ChainsCall())).Fork);
        Assert.Equal(RefusalCode.TrustForked, await NotRewrappedAsync(_first, _domain));
    }

    [Theory, InlineData(2), InlineData(3)]
    public async Task A_Domain_is_verified_with_whole_and_sealed_Trusts_of_its_chain(int node)
    {
        var good = new VerifyDomainCall(_domain.ToBytes(), [_first.ToBytes()]);

        await _grid[node].RefusesAsync(RefusalCode.DomainMalformed, good with { Domain = good.Domain[..^1] });
        await _grid[node].RefusesAsync(RefusalCode.TrustMalformed, good with { Before = [good.Before[0][..^1]] });
        await _grid[node].RefusesAsync(RefusalCode.TrustChain, good with { Before = [(await OfOtherChainAsync()).ToBytes()] });
        await _grid[node].RefusesAsync(RefusalCode.TrustSignature, good with { Before = [_grid.SignedBy(_first.Body, 1, 2, 3).ToBytes()] });
        await _grid[node].AskAsync(good);
    }

    private ClientCall Creating(Trust newest) =>
        _grid.Call(new DomainParameters.Create(MasterKeyKind.Aes256, "", _first.Hash, newest.Hash));

    private ClientCall Rotating(Trust newest) =>
        _grid.Call(new DomainParameters.Rotate(_domain.Keys.Hash, newest.Hash, NewMaster: true, 0));

    private RewrapDomainsCall Rewrapping(Trust newest, Domain domain) => new(_grid.Chain, newest.Hash, [SealedKeys.Of(domain).ToBytes()]);

    private async Task<RefusalCode> NotRewrappedAsync(Trust newest, Domain domain) =>
        Assert.IsType<RewrappedDomain.Refused>(Assert.Single(await _grid[1].AskAsync(Rewrapping(newest, domain)))).Refusal.Code;

    private async Task<Trust> OfOtherChainAsync() =>
        await _grid.SealAsync(1, _grid.SignedBy(await _grid.BodyAsync(null, [1], chain: OtherChain), 1, 2, 3));
}
