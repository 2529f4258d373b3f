"""Makes Nova keep an emulated TPM for as long as its instance. Written by hastack; local changes are overwritten.

Nova 31.0.0 undefines a domain at every start, hard reboot and live snapshot, and libvirt then deletes the TPM's state
and the UEFI variables. It also has no token for the TPM's key when the host boots.
Manual: https://libvirt.org/formatdomain.html#tpm-device, https://libvirt.org/html/libvirt-libvirt-domain.html
"""
import functools
import os
import time
from contextlib import suppress
from typing import Any

import hastack_python_fixes

# Instance metadata, because Nova's API does not show the properties of a root volume's image (model/pinned.ts).
MARK = "hastack-tpm"
SECRET = "vtpm_secret_uuid"
STATES = "/var/lib/libvirt/swtpm"
# Seconds, for all instances together. After a power cut, Barbican may be up later than the conductors.
BARBICAN_WAIT = 180


def patch_config(module: Any) -> None:
    format_dom = module.LibvirtConfigGuestVTPM.format_dom

    def with_persistent_state(device: Any) -> Any:
        element = format_dom(device)
        element.find("backend").set("persistent_state", "yes")
        return element

    module.LibvirtConfigGuestVTPM.format_dom = with_persistent_state


def has_tpm(guest: Any) -> bool:
    from lxml import etree

    return etree.fromstring(guest.get_xml_desc()).find("devices/tpm") is not None


def patch_guest(module: Any) -> None:
    delete = module.Guest.delete_configuration

    def keep_variables(guest: Any, **keep: bool) -> None:
        if not has_tpm(guest):
            delete(guest, **keep)
            return
        libvirt = module.libvirt
        guest._domain.undefineFlags(libvirt.VIR_DOMAIN_UNDEFINE_MANAGED_SAVE | libvirt.VIR_DOMAIN_UNDEFINE_KEEP_NVRAM)

    module.Guest.delete_configuration = keep_variables


def remove_state(uuid: str) -> None:
    """By the same privileged calls with which Nova takes a state along in a migration."""
    import shutil
    import tempfile

    from nova import conf
    from nova.privsep import path

    if os.path.exists(f"{STATES}/{uuid}"):
        directory = tempfile.mkdtemp(dir=conf.CONF.state_path)
        path.move_tree(f"{STATES}/{uuid}", directory)
        path.chown(directory, os.geteuid(), os.getegid(), recursive=True)
        shutil.rmtree(directory)


def patch_utils(module: Any) -> None:
    restore = module.restore_vtpm_dir

    def replace_state(directory: str) -> None:
        """A reverted migration or a failed build has left an older one."""
        remove_state(os.path.basename(directory))
        restore(directory)

    module.restore_vtpm_dir = replace_state


def patch_driver(module: Any) -> None:
    undefine = module.LibvirtDriver._undefine_domain

    def undefine_domain(driver: Any, instance: Any, **keep: bool) -> None:
        """The state goes only with its key, or when another host has it."""
        if SECRET not in instance.system_metadata or instance.host != module.CONF.host:
            with suppress(module.exception.InstanceNotFound):
                if has_tpm(guest := driver._host.get_guest(instance)):
                    guest._domain.undefineFlags(module.libvirt.VIR_DOMAIN_UNDEFINE_MANAGED_SAVE
                                                | module.libvirt.VIR_DOMAIN_UNDEFINE_NVRAM)
            remove_state(instance.uuid)
        undefine(driver, instance, **keep)

    def with_state_in_place(method: Any) -> Any:
        """A failed migration leaves it in the instance's directory, which a start or the next migration removes."""
        def wrapper(driver: Any, context: Any, instance: Any, *args: object, **kwargs: object) -> Any:
            moved = f"{module.libvirt_utils.get_instance_path(instance)}/swtpm/{instance.uuid}"
            if os.path.exists(moved):
                module.libvirt_utils.restore_vtpm_dir(moved)
            return method(driver, context, instance, *args, **kwargs)

        return wrapper

    module.LibvirtDriver._undefine_domain = undefine_domain
    for name in ("_cleanup", "migrate_disk_and_power_off"):
        setattr(module.LibvirtDriver, name, with_state_in_place(getattr(module.LibvirtDriver, name)))


def as_nova() -> Any:
    from keystoneauth1 import loading
    from nova import conf, context

    admin = context.get_admin_context()
    admin.user_auth_plugin = loading.load_auth_from_conf_options(conf.CONF, "service_user")
    return admin


def patch_crypto(module: Any) -> None:
    ensure, delete = module.ensure_vtpm_secret, module.delete_vtpm_secret
    deadline = functools.cache(lambda: time.monotonic() + BARBICAN_WAIT)

    def ensure_at_boot(instance: Any) -> Any:
        from keystoneauth1.exceptions import ClientException

        while time.monotonic() < deadline():
            with suppress(module.castellan_exception.KeyManagerError, ClientException):
                return ensure(as_nova(), instance)
            time.sleep(5)
        return ensure(as_nova(), instance)

    def ensure_secret(context: Any, instance: Any) -> Any:
        if MARK not in instance.metadata:
            instance.metadata[MARK] = "true"
            instance.save()
        return ensure(context, instance) if context.auth_token else ensure_at_boot(instance)

    def delete_secret(_context: Any, instance: Any) -> None:
        """As Nova: an administrator may not delete another project's key. A revert with local disks gets here too."""
        from nova.virt.hardware import get_vtpm_constraint

        if instance.task_state == "resize_reverting" and get_vtpm_constraint(instance.old_flavor, instance.image_meta):
            return
        if SECRET in instance.system_metadata:
            instance.metadata.pop(MARK, None)
            delete(as_nova(), instance)

    module.ensure_vtpm_secret = ensure_secret
    module.delete_vtpm_secret = delete_secret


hastack_python_fixes.FIXES.update({
    "nova.virt.libvirt.config": patch_config,
    "nova.virt.libvirt.guest": patch_guest,
    "nova.virt.libvirt.utils": patch_utils,
    "nova.virt.libvirt.driver": patch_driver,
    "nova.crypto": patch_crypto,
})
