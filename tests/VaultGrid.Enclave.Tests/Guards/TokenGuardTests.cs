using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Testing.Hardware;

namespace VaultGrid.Enclave.Tests;

/// <summary>A PKCS#11 module that answers one question wrongly.</summary>
[Collection(SoftHsmTokens.Name)]
public sealed unsafe class TokenGuardTests
{
    private const int GetMechanismInfo = 8,
        GetAttributeValue = 24,
        FindObjectsInit = 26;
    private const nuint ArgumentsBad = 0x7,
        MechanismInvalid = 0x70;

    public TokenGuardTests() => Assert.SkipWhen(SoftHsm.Module is null, "SoftHSM2 is not installed (package softhsm2)");

    private delegate nuint OfThree(nuint first, nuint second, nuint third);

    private delegate nuint AttributeFunction(nuint session, nuint key, CkAttribute* template, nuint count);

    [Fact]
    public void A_module_that_does_not_start_is_named()
    {
        // A copy is a module of its own, and finds no configuration.
        var (copy, configuration) = (Path.Combine(SoftHsm.Instance.NewFolder(), "module.so"), SoftHsm.Instance.Configuration);
        File.Copy(SoftHsm.Module!, copy);
        File.Move(configuration, configuration + ".away");
        using (new Moment(() => File.Move(configuration + ".away", configuration)))
            Refused.With(RefusalCode.StoreSealed, CryptokiModule.Load(copy), "does not start");
    }

    [Fact]
    public void Of_two_tokens_with_one_label_none_is_chosen()
    {
        using var hsm = new OtherHsm();
        var slot = hsm.Module.SlotOf("vault").Value;
        hsm.Replace<OtherHsm.TokenInfoFunction>(OtherHsm.GetTokenInfo, own => (_, info) => own(slot, info));
        Refused.With(RefusalCode.StoreSealed, Open(hsm), "two tokens");
    }

    [Fact]
    public void A_token_that_lacks_a_mechanism_is_not_used()
    {
        using var hsm = new OtherHsm();
        hsm.Replace<OfThree>(GetMechanismInfo, own =>
            (slot, type, info) => type == Cryptoki.EcKeyPairGen ? MechanismInvalid : own(slot, type, info)
        );
        Refused.With(RefusalCode.StoreSealed, Open(hsm), "it has no CKM_EC");
    }

    [Fact]
    public void A_device_key_is_found_never_left_the_token_and_lies_on_its_curve()
    {
        using var hsm = new OtherHsm();
        using var adapter = Open(hsm).Value;
        using var handle = adapter.CreateDeviceKey(DeviceKeyAlgorithm.P256);
        foreach (
            var (attribute, saying) in ((nuint, string)[])
                [
                    (Cryptoki.AlwaysSensitive, "would give it away"),
                    (Cryptoki.NeverExtractable, "would give it away"),
                    (Cryptoki.EcPoint, "on its curve"),
                ]
        )
        {
            hsm.Replace<AttributeFunction>(GetAttributeValue, own => (session, key, template, count) =>
                {
                    var returned = own(session, key, template, count);
                    if (template->Type == attribute && template->Value != null)
                        ((byte*)template->Value)[template->Length - 1] ^= 1;
                    return returned;
                });
            Refused.With(RefusalCode.StoreSealed, adapter.OpenDeviceKey(DeviceKeyAlgorithm.P256, handle), saying);
        }

        hsm.Replace<OfThree>(FindObjectsInit, _ => (_, _, _) => ArgumentsBad);
        Refused.With(RefusalCode.StoreSealed, adapter.OpenDeviceKey(DeviceKeyAlgorithm.P256, handle), "C_FindObjectsInit");
    }

    private static Outcome<Pkcs11Adapter> Open(OtherHsm hsm) =>
        Pkcs11Adapter.Open(hsm.Module, "vault", SoftHsm.Instance.PinFile(), SoftHsm.Instance.NewFolder());
}
