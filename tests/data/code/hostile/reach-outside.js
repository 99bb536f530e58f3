// stops: is not defined
Function('return fetch')();
