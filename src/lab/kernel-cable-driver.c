
int uml_vector_plugged(int fd);
static void vector_look_at_cables(struct work_struct *work);
static DECLARE_DELAYED_WORK(vector_cables, vector_look_at_cables);

static void vector_look_at_cables(struct work_struct *work)
{
	struct vector_device *device;

	if (rtnl_trylock()) {
		list_for_each_entry(device, &vector_devices, list) {
			struct vector_private *vp = netdev_priv(device->dev);

			if (!netif_running(device->dev) || vp->fds == NULL)
				continue;
			if (uml_vector_plugged(vp->fds->tx_fd))
				netif_carrier_on(device->dev);
			else
				netif_carrier_off(device->dev);
		}
		rtnl_unlock();
	}
	schedule_delayed_work(&vector_cables, HZ / 5);
}

static int __init vector_watch_cables(void)
{
	schedule_delayed_work(&vector_cables, HZ);
	return 0;
}
late_initcall(vector_watch_cables);
