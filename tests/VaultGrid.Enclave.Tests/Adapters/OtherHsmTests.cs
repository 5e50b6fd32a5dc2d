using System.Security.Cryptography;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Testing.Hardware;

namespace VaultGrid.Enclave.Tests;

/// <summary>Tokens that behave as Luna's and AWS CloudHSM's documents say, and tokens that lock themselves.</summary>
[Collection(SoftHsmTokens.Name)]
public sealed unsafe class OtherHsmTests : IDisposable
{
    private const nuint Refused = 0x71,
        ValueInvalid = 0x13;
    private const int FlagsAt = 96;

    private readonly OtherHsm? _hsm;
    private readonly string _folder = Directory.CreateTempSubdirectory("vg-store-").FullName;

    public OtherHsmTests()
    {
        Assert.SkipWhen(SoftHsm.Module is null, "SoftHSM2 is not installed (package softhsm2)");
        _hsm = new OtherHsm();
    }

    private OtherHsm Hsm => _hsm!;

    private string Remembered => Path.Combine(_folder, "pin.refused");

    public void Dispose()
    {
        _hsm?.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public void A_refused_PIN_is_not_tried_again_until_a_person_says_so()
    {
        var tried = CountLogins();
        Assert.Contains("CKR_PIN_INCORRECT", Why("not-the-pin"), StringComparison.Ordinal);
        for (var restart = 0; restart < 3; restart++)
            Assert.Contains($"delete {Remembered}", Why("not-the-pin"), StringComparison.Ordinal);
        Assert.Equal(1, tried());

        // Another PIN is what a person gives, and so is the word that this one is right now.
        Assert.Contains("CKR_PIN_INCORRECT", Why("another-pin"), StringComparison.Ordinal);
        File.Delete(Remembered);
        Assert.Contains("CKR_PIN_INCORRECT", Why("another-pin"), StringComparison.Ordinal);
        Assert.Equal(3, tried());

        Open(SoftHsm.Pin, "guessed").Dispose();
        Assert.False(File.Exists(Remembered));
    }

    [Fact]
    public void A_PIN_that_another_token_refused_is_tried_and_what_is_kept_does_not_show_it()
    {
        Why("not-the-pin");
        var kept = File.ReadAllBytes(Remembered);
        Assert.Equal(-1, kept.AsSpan().IndexOf("not-the"u8));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Remembered));
        Assert.Contains(
            "CKR_PIN_INCORRECT",
            Pkcs11Adapter.Open(Hsm.Module, "other", SoftHsm.Instance.PinFile("not-the-pin"), _folder).Refusal?.Detail,
            StringComparison.Ordinal
        );

        File.WriteAllBytes(Remembered, kept[..^1]);
        Assert.Contains("refused this PIN before", Why("any"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_note_that_was_written_once_still_holds()
    {
        File.WriteAllBytes(
            Remembered,
            Convert.FromHexString("01000102030405060708090a0b0c0d0e0fa8e856b42e0e92c02382f39ea8f518e50000000767756573736564")
        );
        Assert.Contains("refused this PIN before", Why("not-the-pin"), StringComparison.Ordinal);
        Assert.Contains("CKR_PIN_INCORRECT", Why("another-pin"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_refused_PIN_that_can_not_be_noted_is_said()
    {
        Directory.CreateDirectory(Remembered + ".new");
        Assert.Contains("stop the service", Why("not-the-pin"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0x20000, "one more wrong PIN locks it")]
    [InlineData(0x40000, "locked after too many wrong ones")]
    public void A_token_at_its_last_try_or_locked_is_left_alone(int flag, string says)
    {
        var tried = CountLogins();
        Hsm.Replace<OtherHsm.TokenInfoFunction>(OtherHsm.GetTokenInfo, own => (slot, info) =>
            {
                var returned = own(slot, info);
                *(nuint*)(info + FlagsAt) |= (nuint)flag;
                return returned;
            });
        Assert.Contains(says, Why(SoftHsm.Pin), StringComparison.Ordinal);
        Assert.Equal(0, tried());
    }

    [Theory]
    [InlineData(12)]
    [InlineData(16)]
    public void A_token_that_appends_its_own_nonce_seals_a_store(int length)
    {
        // Luna in FIPS mode: no nonce is taken, and what was chosen stands behind the tag.
        var nonce = RandomNumberGenerator.GetBytes(length);
        Hsm.Replace<OtherHsm.BeginFunction>(OtherHsm.EncryptInit, own => (session, mechanism, key) =>
            {
                var asked = (CkGcmParameters*)mechanism->Parameter;
                if (asked->Nonce != null || asked->NonceLength != 0)
                    return Refused;
                fixed (byte* at = nonce)
                {
                    var parameters = *asked;
                    parameters.Nonce = at;
                    parameters.NonceLength = (nuint)nonce.Length;
                    parameters.NonceBits = (nuint)nonce.Length * 8;
                    var with = new CkMechanism
                    {
                        Type = mechanism->Type,
                        Parameter = &parameters,
                        Length = mechanism->Length,
                    };
                    return own(session, &with, key);
                }
            });
        Hsm.Replace<OtherHsm.TurnFunction>(OtherHsm.Encrypt, own => (session, data, count, output, written) =>
            {
                var returned = own(session, data, count, output, written);
                nonce.CopyTo(new Span<byte>(output + *written, nonce.Length));
                *written += (nuint)nonce.Length;
                return returned;
            });
        SealsAStore(form: length == 12 ? (byte)3 : (byte)5, nonce);
    }

    [Fact]
    public void A_token_that_writes_its_own_nonce_over_zeros_seals_a_store()
    {
        // AWS CloudHSM: pIv has to be 12 zeros, and holds what was chosen afterwards.
        var nonce = RandomNumberGenerator.GetBytes(12);
        Hsm.Replace<OtherHsm.BeginFunction>(OtherHsm.EncryptInit, own => (session, mechanism, key) =>
            {
                var parameters = (CkGcmParameters*)mechanism->Parameter;
                var room = new Span<byte>(parameters->Nonce, (int)parameters->NonceLength);
                if (room.Length != 12 || room.ContainsAnyExcept((byte)0))
                    return Refused;
                nonce.CopyTo(room);
                return own(session, mechanism, key);
            });
        SealsAStore(form: 3, nonce);
    }

    [Fact]
    public void A_token_whose_public_keys_are_always_private_makes_device_keys()
    {
        Hsm.Replace<OtherHsm.KeyPairFunction>(OtherHsm.GenerateKeyPair, own =>
            (session, mechanism, open, openCount, secret, secretCount, openKey, secretKey) =>
            {
                foreach (var attribute in new ReadOnlySpan<CkAttribute>(open, (int)openCount))
                {
                    if (attribute.Type == Cryptoki.Private && *(byte*)attribute.Value != 1)
                        return ValueInvalid;
                }

                return own(session, mechanism, open, openCount, secret, secretCount, openKey, secretKey);
            }
        );
        using var adapter = Open(SoftHsm.Pin);
        using var handle = adapter.CreateDeviceKey(DeviceKeyAlgorithm.P256);
        using var key = adapter.OpenDeviceKey(DeviceKeyAlgorithm.P256, handle).Value;
        Assert.True(key.PublicKey.VerifiesStatement([1], key.Sign([1])));
        adapter.DestroyDeviceKey(DeviceKeyAlgorithm.P256, handle);
    }

    [Fact]
    public void Starts_that_fail_leave_no_further_key_in_the_token()
    {
        List<nuint> made = [],
            destroyed = [];
        Hsm.Replace<OtherHsm.KeyFunction>(OtherHsm.GenerateKey, own => (session, mechanism, template, count, key) =>
            {
                var returned = own(session, mechanism, template, count, key);
                made.Add(*key);
                return returned;
            });
        Hsm.Replace<OtherHsm.DestroyFunction>(OtherHsm.DestroyObject, own => (session, key) =>
            {
                destroyed.Add(key);
                return own(session, key);
            });
        byte[] first;
        using (var adapter = Open(SoftHsm.Pin))
            first = adapter.NewParameters();
        for (var restart = 0; restart < 3; restart++)
        {
            using var adapter = Open(SoftHsm.Pin);
            Assert.Equal(first, adapter.NewParameters());
        }

        Assert.Single(made);
        Assert.Empty(destroyed);

        // A token that makes a key and can't seal with it.
        File.Delete(Path.Combine(_folder, "sealing.parameters"));
        Hsm.Replace<OtherHsm.BeginFunction>(OtherHsm.EncryptInit, _ => (_, _, _) => Refused);
        using var unable = Open(SoftHsm.Pin);
        Assert.Contains(
            "CKR_MECHANISM_PARAM_INVALID",
            Assert.Throws<CryptokiException>(unable.NewParameters).Message,
            StringComparison.Ordinal
        );
        Assert.Equal(made[1..], destroyed);
    }

    private void SealsAStore(byte form, byte[] nonce)
    {
        byte[] parameters,
            master;
        using (var adapter = Open(SoftHsm.Pin))
        {
            parameters = adapter.NewParameters();
            Assert.Equal((form, 1 + 16 + nonce.Length + 48), (parameters[0], parameters.Length));
            Assert.Equal(nonce, parameters[17..(17 + nonce.Length)]);
            using var key = adapter.SealingKey(parameters).Value;
            master = Bytes(key);
        }

        using var again = Open(SoftHsm.Pin);
        using var same = again.SealingKey(parameters).Value;
        Assert.Equal(master, Bytes(same));
        parameters[^1] ^= 1;
        Assert.NotNull(again.SealingKey(parameters).Refusal);
    }

    private static byte[] Bytes(SecretBytes secret)
    {
        var bytes = new byte[secret.Length];
        secret.CopyTo(bytes);
        return bytes;
    }

    private Func<int> CountLogins()
    {
        var tried = 0;
        Hsm.Replace<OtherHsm.LoginFunction>(OtherHsm.Login, own => (session, user, pin, length) =>
            {
                tried++;
                return own(session, user, pin, length);
            });
        return () => tried;
    }

    private Pkcs11Adapter Open(string pin, string label = "vault") =>
        Pkcs11Adapter.Open(Hsm.Module, label, SoftHsm.Instance.PinFile(pin), _folder).Value;

    private string Why(string pin) => Pkcs11Adapter.Open(Hsm.Module, "guessed", SoftHsm.Instance.PinFile(pin), _folder).Refusal!.Detail;
}
