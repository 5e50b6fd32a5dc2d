namespace VaultGrid.Enclave.Tests;

/// <summary>An enclave that has seen a rotation makes nothing new with the master keys that it replaced, whatever a silo brings.</summary>
[Long]
public sealed class DomainFloorTests : IAsyncLifetime
{
    private readonly DomainGrid _grid = new();
    private Trust _first = null!;

    public async ValueTask InitializeAsync()
    {
        await _grid.StartAsync(nodes: 2);
        _first = await _grid.FirstAsync(1, 2);
        await _grid.LearnAsync(2, _first);
    }

    public ValueTask DisposeAsync()
    {
        _grid.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_replaced_master_key_only_decrypts_also_after_a_restart()
    {
        var old = await _grid.CreateAsync(1, _first);
        var (header, fileKey) = await _grid.EncryptAsync(2, old);
        var rotated = await RotateAsync(old);
        await ShowAsync(2, rotated);
        await ShowAsync(2, old);

        _grid.Restart(2);
        _grid.Time.Advance(TimeSpan.FromSeconds(2));

        Refused.With(RefusalCode.StateConflict, await TryEncryptAsync(2, old));
        Assert.Equal(fileKey, await _grid.DecryptAsync(2, old, header));
        Assert.Equal(2U, (await TryEncryptAsync(2, rotated)).Value.Master);
    }

    [Fact]
    public async Task An_enclave_that_missed_the_rotation_learns_from_the_first_use()
    {
        var old = await _grid.CreateAsync(1, _first);
        var rotated = await RotateAsync(old);

        _ = await _grid.EncryptAsync(2, rotated);

        Refused.With(RefusalCode.StateConflict, await TryEncryptAsync(2, old));
    }

    [Fact]
    public async Task A_rotation_whose_answer_was_lost_stops_nothing()
    {
        var domain = await _grid.CreateAsync(1, _first);

        _ = await RotateAsync(domain);

        Assert.Equal(1U, (await TryEncryptAsync(1, domain)).Value.Master);
    }

    [Theory]
    [InlineData(MasterKeyKind.Ed25519)]
    [InlineData(MasterKeyKind.Rsa2048)]
    public async Task A_key_pair_signs_until_it_is_dropped(MasterKeyKind kind)
    {
        var old = await _grid.CreateAsync(1, _first, kind);
        var rotated = await RotateAsync(old);
        await ShowAsync(2, rotated);
        Assert.Null((await _grid[2].TryAsync(Signing(old, 0))).Refusal);

        await ShowAsync(2, await RotateAsync(rotated, oldest: 2));

        await _grid[2].RefusesAsync(RefusalCode.StateConflict, Signing(old, 0), "has dropped master key 1");
        await _grid[2].RefusesAsync(RefusalCode.StateConflict, Signing(rotated, 1), "has dropped master key 1");
        Assert.Equal(2U, (await _grid[2].AskAsync(Signing(rotated, 2))).Master);

        UseDomainCall Signing(Domain domain, uint master)
        {
            byte[] digestInfo = [.. Convert.FromHexString("3031300d060960864801650304020105000420"), .. new byte[32]];
            DomainParameters asked =
                kind == MasterKeyKind.Ed25519
                    ? new DomainParameters.Sign(domain.Keys.Hash, master, digestInfo)
                    : new DomainParameters.SignPkcs1(domain.Keys.Hash, master, digestInfo);
            return _grid.Call(asked).Use(domain);
        }
    }

    [Fact]
    public async Task The_rotation_of_a_namesake_stops_nothing()
    {
        var domain = await _grid.CreateAsync(1, _first);
        var users = DomainUsers.Of(new DomainUser(_grid.Client.Parsed.Key.Hash, DomainUsers.AllOperations)).Value;
        var create = _grid.Call(new DomainParameters.Create(MasterKeyKind.Aes256, "", _first.Hash, _first.Hash) { Users = users });
        var namesake = _grid.Keys(await _grid[1].AskAsync(create.Create())).Under(_first);

        await ShowAsync(2, await RotateAsync(namesake));

        Assert.Null((await TryEncryptAsync(2, domain)).Refusal);
    }

    [Fact]
    public async Task A_revision_by_a_removed_node_stops_nothing()
    {
        var domain = await _grid.CreateAsync(1, _first);
        _ = await _grid.NextAsync(_first, sealer: 2, 2);

        await ShowAsync(2, await RotateAsync(domain));

        Assert.Null((await TryEncryptAsync(2, domain)).Refusal);
    }

    [Fact]
    public async Task A_full_table_forgets_the_oldest_rotation_but_not_for_a_use()
    {
        var keys = (await RotateAsync(await _grid.CreateAsync(1, _first))).Keys;
        var all = Enumerable.Range(0, DomainFloors.Limit + 1).Select(number => Renamed(keys, number)).ToList();
        var full = all[..^1].Aggregate(DomainFloors.None, (floors, one) => floors.With(one));

        Assert.False(full.Takes(all[^1], makesRoom: false));
        Assert.True(full.Takes(all[^1], makesRoom: true));
        var stored = UnversionedPart.Write(StoreLayout.Fresh.With(full.With(all[^1])));
        var read = UnversionedPart.Read(stored, StoreFormat.Sections, StoreLayout.Fresh).Value.Floors;
        Assert.Equal((1U, 2U, 2U), (read.Of(all[0]), read.Of(all[1]), read.Of(all[^1])));
    }

    [Fact]
    public async Task The_section_is_frozen()
    {
        var keys = Renamed((await RotateAsync(await _grid.CreateAsync(1, _first))).Keys, 7);
        byte[] frozen =
        [
            .. "VaultGrid/v1/domain-floors\0"u8,
            .. Convert.FromHexString("00000001" + "dfa304d95b2ff82ee67d061b942a579713d020ce6af9b1054b5d4dfc9c727370" + "00000002"),
        ];

        Assert.Equal(frozen, ((IModuleSection)DomainFloors.None.With(keys)).Encode().ToArray());
        Assert.Equal(2U, ((IUnversionedSection)DomainFloors.None).Load(StoreLayout.Fresh, frozen).Value.Floors.Of(keys));
    }

    private static DomainKeys Renamed(DomainKeys keys, int number)
    {
        var id = new DomainId(Guid.Parse($"11111111-1111-4111-8111-{number:D12}"));
        return DomainKeys.Create(keys.Terms with { Id = id, First = Hash256.Sha256("first"u8) }, keys.Masters, keys.Tokens).Value;
    }

    private async Task<Domain> RotateAsync(Domain domain, uint oldest = 0)
    {
        var call = _grid.Call(new DomainParameters.Rotate(domain.Keys.Hash, _first.Hash, NewMaster: oldest == 0, oldest));
        return _grid.Keys(await _grid[1].AskAsync(call.Rotate(domain))).Under(_first);
    }

    private Task<KnownChain> ShowAsync(int node, Domain domain) => _grid[node].AskAsync(new VerifyDomainCall(domain.ToBytes(), []));

    private async Task<Outcome<DomainAnswer>> TryEncryptAsync(int node, Domain domain)
    {
        using var fileKey = SecretBytes.Random(FileKeyWrap.KeyLength);
        return await _grid[node].TryAsync((await _grid.EncryptingAsync(node, domain, fileKey, FileHeader.NewStreamPart())).Use(domain));
    }
}
