CREATE TABLE items (id INT PRIMARY KEY, stock INT);
INSERT INTO items VALUES (1, 10);

BEGIN; -- T1
BEGIN; -- T2
SELECT stock FROM items; -- T1
SELECT stock FROM items; -- T2
UPDATE items SET stock = 9; -- T1
UPDATE items SET stock = 8; -- T2
COMMIT; -- T1
COMMIT; -- T2
