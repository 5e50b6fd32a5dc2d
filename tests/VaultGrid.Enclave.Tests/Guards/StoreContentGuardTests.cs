namespace VaultGrid.Enclave.Tests;

/// <summary>A store that is sealed under the right key and has one thing wrong inside is refused, by the check for that thing.</summary>
public sealed class StoreContentGuardTests(OpenedStore store) : IClassFixture<OpenedStore>
{
    private VaultState State => store.State;

    [Fact]
    public void Sealed_again_as_it_was_it_opens_and_takes_a_step()
    {
        Assert.Equal(State.VersionedPart, store.Open(store.Content()).Value.VersionedPart);
        Assert.Equal(
            State.Version + 1,
            store.Open(store.Content(), step: store.Content(Step(State.Version + 1), secrets: [])).Value.Version
        );
    }

    [Fact]
    public void Head_and_content_belong_together()
    {
        Refused.With(RefusalCode.StoreSealed, store.Open(store.Content(), store.Head with { Adapter = "tpm" }), "by the adapter 'tpm'");
        Refused.With(
            RefusalCode.StoreTampered,
            store.Open(store.Content(), store.Head with { Adapter = new string('a', 33) }),
            "the store's head"
        );
        Refused.With(
            RefusalCode.StoreTampered,
            store.Open(store.Content(), store.Head with { Version = State.Version + 1 }),
            "different versions"
        );
        Tampered(store.Content(secrets: [])[..^1], "parts do not fit");
    }

    [Theory, InlineData(0, "no device key"), InlineData(1, "no secret of 'treasury'"), InlineData(2, "no wrap key")]
    public void Each_secret_is_there_whole_and_once(int which, string missing)
    {
        var others = store.Secrets.Where((_, place) => place != which).ToArray();
        Tampered(store.Content(secrets: others), missing);
        Tampered(store.Content(secrets: [.. others, store.Secrets[which][..^1]]), "a secret that is cut");
        Tampered(store.Content(secrets: [.. store.Secrets, store.Secrets[which]]), "a secret twice");
    }

    [Fact]
    public void A_secret_is_the_one_that_it_is_named_for()
    {
        Tampered(WithSecret(0, OpenedStore.BytesOf(store.Adapter.CreateDeviceKey(DeviceKeyAlgorithm.P256))), "isn't the one it names");
        Refused.With(RefusalCode.StoreSealed, store.Open(WithSecret(0, [1])), "device key");
        Tampered(WithSecret(1, new byte[Seed.Length]), "treasury");

        byte[] WithSecret(int which, byte[] secret) =>
            store.Content(
                secrets: store.Secrets.Select(
                    (entry, place) =>
                        place == which ? new WireWriter().Fixed(entry.AsSpan(0, 1 + Hash256.Length)).Bytes(secret).ToArray() : entry
                )
            );
    }

    [Fact]
    public void The_versioned_part_holds_what_a_state_can()
    {
        var own = State.Identity!;
        Tampered(store.Content([.. VersionedPart.Write(State), 0]), "the store's versioned part");
        Tampered(Of(State with { StoredPhase = EnclavePhase.Held }), "a phase that can't be stored");
        Tampered(
            Of(
                State with
                {
                    Identity = new(own.Node, (DeviceKeyAlgorithm)99, own.PublicKey, own.Request, own.Provisioning, own.Key, own.Handle),
                }
            ),
            "unknown algorithm"
        );
        Tampered(Of(State with { Pins = [State.Keys.All.Single().Evidence.FirstPolicy] }), "has the key id");
        Tampered(Of(State with { AdminChanges = [State.Memberships[0] with { Document = State.Pins[0] }] }), "polic");
        Tampered(
            Of(State with { WrapKeys = [.. Enumerable.Repeat(State.WrapKeys[0], EnclaveLimits.WrapKeys + 1)] }),
            "the store's wrap keys"
        );
        Refused.With(RefusalCode.PolicyMalformed, PinnedPolicies.Read([]), "at least one");

        byte[] Of(VaultState state) => store.Content(VersionedPart.Write(state));
    }

    [Fact]
    public void Each_document_in_it_is_read_again()
    {
        var key = State.Keys.All.Single().Evidence;
        ReadOnlyMemory<byte>[] documents =
        [
            State.Identity!.PublicKey.Spki,
            State.Certificate!.Der,
            State.Authorities!.ToBytes(),
            State.Memberships[0].Document,
            key.Birth.Document,
            key.FirstPolicy,
        ];
        Assert.All(documents, document =>
        {
            var part = VersionedPart.Write(State);
            part[part.AsSpan().IndexOf(document.Span)] ^= 1;
            Tampered(store.Content(part), "");
        });
    }

    [
        Theory,
        InlineData(1, "unversioned part"),
        InlineData(2, "mark of the audit log"),
        InlineData(3, "book of witnesses"),
        InlineData(4, "wait"),
        InlineData(7, "floors of Domains"),
        InlineData(99, "sections that are unknown")
    ]
    public void Each_section_beside_it_is_read(byte section, string saying) =>
        Tampered(store.Content(unversioned: new WireWriter().U32(1).U8(section).Bytes([0]).ToArray()), saying);

    [Fact]
    public void A_modules_section_in_it_is_read() =>
        Tampered(store.Content(VersionedPart.Write(State with { Versioned = new([new CutLimits()]) })), "the store's limits");

    [Fact]
    public async Task A_step_is_whole_follows_the_store_and_has_its_share()
    {
        await using var grid = await SharedGrid.StartAsync();
        var key = grid["1/1"].Inside.Key((await grid.Generate(KeyKind.FrostSecp256k1).RunAsync()).Key);
        var next = Step(State.Version + 1);
        Refuses(store.Content(next, secrets: [])[..^1], "parts do not fit");
        Refuses(
            store.Content(
                next,
                secrets:
                [
                    [6],
                ]
            ),
            "a secret that is cut"
        );
        Refuses(store.Content([.. next, 0], secrets: []), "a step of the store");
        Refuses(store.Content(Step(State.Version), secrets: []), "does not follow");
        Refuses(store.Content(Step(State.Version + 1, key), secrets: []), "no share of");

        void Refuses(byte[] step, string saying) =>
            Refused.With(RefusalCode.StoreTampered, store.Open(store.Content(), step: step), saying);
    }

    private byte[] Step(ulong version, params VaultKey[] added) =>
        new WireWriter().U64(version).Time(State.TimeFloor).List(added, (to, key) => to.Fixed(SharesSection.Encoded(key))).ToArray();

    private void Tampered(byte[] content, string saying) => Refused.With(RefusalCode.StoreTampered, store.Open(content), saying);

    private sealed class CutLimits : IVersionedSection
    {
        public StoreSections.Versioned Number => StoreSections.Versioned.Limits;

        public bool IsEmpty => false;

        public ReadOnlyMemory<byte> Encode() => new byte[1];

        public Outcome<VaultState> Load(VaultState state, ReadOnlySpan<byte> bytes, StoredSecrets secrets) => state;
    }
}
