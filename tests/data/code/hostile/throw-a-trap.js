// stops: cannot be put into words
const { proxy, revoke } = Proxy.revocable({}, {});
revoke();
Promise.reject(proxy);
