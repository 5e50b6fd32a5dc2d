using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

internal static unsafe class ObjectFunctions
{
    /// <summary>The size of the object's public attributes.</summary>
    [UnmanagedCallersOnly]
    public static ReturnValue GetObjectSize(ulong handle, ulong objectHandle, ulong* size)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;
        if (size is null)
            return ReturnValue.ArgumentsBad;
        if (!ObjectCache.TryFind(session->Slot, objectHandle, out var found))
            return ReturnValue.ObjectHandleInvalid;

        *size = (ulong)found.Length;
        return ReturnValue.Ok;
    }

    /// <summary>Answers every entry of the template, also after one that fails.</summary>
    [UnmanagedCallersOnly]
    public static ReturnValue GetAttributeValue(ulong handle, ulong objectHandle, TemplateEntry* template, ulong count)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;
        if (template is null && count > 0)
            return ReturnValue.ArgumentsBad;
        if (!ObjectCache.TryFind(session->Slot, objectHandle, out var found))
            return ReturnValue.ObjectHandleInvalid;

        var result = ReturnValue.Ok;
        for (var entry = template; entry < template + count; entry++)
        {
            var answer = found.TryGet(entry->Type, out var value)
                ? Output.Copy(value, entry->Value, &entry->Length)
                : WhyMissing(found, entry->Type);
            if (answer == ReturnValue.Ok)
                continue;
            entry->Length = Output.Unavailable;
            result = answer;
        }

        return result;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue FindObjectsInit(ulong handle, TemplateEntry* template, ulong count)
    {
        using (Gate.Enter())
        {
            if (Sessions.Find(handle) is null)
                return Sessions.Missing;
        }

        if (template is null && count > 0)
            return ReturnValue.ArgumentsBad;
        return ObjectCache.Refresh() ? Search(handle, template, count) : ReturnValue.DeviceError;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue FindObjects(ulong handle, ulong* objects, ulong room, ulong* count)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;
        if (objects is null || count is null)
            return ReturnValue.ArgumentsBad;
        if (!session->IsSearching)
            return ReturnValue.OperationNotInitialized;

        var rest = session->Found.Items[session->FoundReturned..];
        var returned = (int)Math.Min(room, (ulong)rest.Length);
        rest[..returned].CopyTo(new Span<ulong>(objects, returned));
        session->FoundReturned += returned;
        *count = (ulong)returned;
        return ReturnValue.Ok;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue FindObjectsFinal(ulong handle)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;
        if (!session->IsSearching)
            return ReturnValue.OperationNotInitialized;

        session->EndSearch();
        return ReturnValue.Ok;
    }

    private static ReturnValue Search(ulong handle, TemplateEntry* template, ulong count)
    {
        using var gate = Gate.Enter();
        var session = Sessions.Find(handle);
        if (session is null)
            return Sessions.Missing;
        if (session->IsSearching)
            return ReturnValue.OperationActive;

        for (var index = 0; index < ObjectCache.Count; index++)
        {
            var candidate = ObjectCache.At(index);
            if (candidate.Slot == session->Slot && Matches(candidate, template, count) && !session->Found.TryAdd(candidate.Handle))
            {
                session->EndSearch();
                return ReturnValue.HostMemory;
            }
        }

        session->IsSearching = true;
        return ReturnValue.Ok;
    }

    private static bool Matches(TokenObject candidate, TemplateEntry* template, ulong count)
    {
        for (var entry = template; entry < template + count; entry++)
        {
            if (!candidate.TryGet(entry->Type, out var value) || entry->Length != (ulong)value.Length)
                return false;
            if (!value.SequenceEqual(entry->Value is null ? [] : new ReadOnlySpan<byte>(entry->Value, value.Length)))
                return false;
        }

        return true;
    }

    private static ReturnValue WhyMissing(TokenObject key, AttributeType type)
    {
        var isSecretPart = key.Has(AttributeType.KeyType, (ulong)KeyFamily.Rsa)
            ? type is >= AttributeType.PrivateExponent and <= AttributeType.Coefficient
            : type is AttributeType.Value;
        return isSecretPart && key.Has(AttributeType.Sensitive) ? ReturnValue.AttributeSensitive : ReturnValue.AttributeTypeInvalid;
    }
}
