// Accounts that embed each other, errors with their reasons, a journal as CSV.
package main

import (
	"encoding/csv"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
	"sync"
	"text/tabwriter"
)

type Money int64

func (m Money) String() string {
	sign := ""
	if m < 0 {
		sign, m = "-", -m
	}
	return fmt.Sprintf("%s$%d.%02d", sign, int64(m)/100, int64(m)%100)
}

func ParseMoney(s string) (Money, error) {
	f, err := strconv.ParseFloat(strings.TrimLeft(s, "$"), 64)
	if err != nil {
		return 0, err
	}
	return Money(f*100 + 0.5), nil
}

type Account interface {
	Deposit(Money) error
	Withdraw(Money) error
	Balance() Money
	fmt.Stringer
}

type base struct {
	sync.Mutex
	owner   string
	balance Money
}

func (b *base) Deposit(m Money) error {
	if m <= 0 {
		return &InvalidAmount{m}
	}
	b.Lock()
	defer b.Unlock()
	b.balance += m
	return nil
}
func (b *base) Withdraw(m Money) error {
	b.Lock()
	defer b.Unlock()
	if b.balance < m {
		return fmt.Errorf("%s: %w (short by %v)", b.owner, ErrFunds, m-b.balance)
	}
	b.balance -= m
	return nil
}
func (b *base) Balance() Money { return b.balance }
func (b *base) String() string { return fmt.Sprintf("%-8s %10v", b.owner, b.balance) }

type Savings struct {
	*base
	rate float64
}

func (s Savings) Accrue()        { s.balance += Money(float64(s.balance) * s.rate / 100) }
func (s Savings) String() string { return s.base.String() + fmt.Sprintf(" @%.2f%%", s.rate) }

type Checking struct {
	base
	overdraft Money
}

func (c *Checking) Withdraw(m Money) error {
	if err := c.base.Withdraw(m); errors.Is(err, ErrFunds) && c.balance+c.overdraft >= m {
		c.balance -= m
		return nil
	} else {
		return err
	}
}

type InvalidAmount struct{ Amount Money }

func (e *InvalidAmount) Error() string { return "invalid amount " + e.Amount.String() }

var ErrFunds = errors.New("insufficient funds")

type Bank struct {
	accounts map[string]Account
	journal  [][]string
}

func (b *Bank) Transfer(from, to string, m Money) (err error) {
	defer func() {
		status := "ok"
		if err != nil {
			status = "failed"
		}
		b.journal = append(b.journal, []string{from, to, m.String(), status})
	}()
	src, ok := b.accounts[from]
	if !ok {
		return fmt.Errorf("no account %q", from)
	}
	dst, ok := b.accounts[to]
	if !ok {
		return fmt.Errorf("no account %q", to)
	}
	if err := src.Withdraw(m); err != nil {
		return err
	}
	return errors.Join(dst.Deposit(m), nil)
}

func main() {
	verbose := flag.Bool("v", false, "print more")
	file := flag.String("out", "journal.csv", "where the `journal` goes")
	flag.Parse()
	log.SetFlags(log.Lshortfile)
	log.SetPrefix("bank: ")
	dir, err := os.MkdirTemp("", "bank")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	bank := Bank{accounts: map[string]Account{
		"ann": Savings{&base{owner: "Ann", balance: 100_00}, 2.5},
		"bob": &Checking{base{owner: "Bob", balance: 20_00}, 50_00},
	}}
	for _, line := range strings.Split("ann bob 30.50\nbob ann $95\nbob ann 10\nann eve 1\nann bob -5\nann bob x", "\n") {
		var from, to, amount string
		fmt.Sscan(line, &from, &to, &amount)
		m, err := ParseMoney(amount)
		var numErr *strconv.NumError
		if errors.As(err, &numErr) {
			log.Println("bad amount:", numErr.Num, numErr.Func, numErr.Err)
			continue
		}
		var bad *InvalidAmount
		if err := bank.Transfer(from, to, m); errors.As(err, &bad) {
			log.Printf("%T %v", err, bad)
		} else if err != nil {
			log.Print(err)
		}
	}
	bank.accounts["ann"].(Savings).Accrue()
	names := make([]string, 0)
	for n := range bank.accounts {
		names = append(names, n)
	}
	sort.Strings(names)
	for _, n := range names {
		fmt.Println(bank.accounts[n])
	}
	path := filepath.Join(dir, *file)
	f, err := os.Create(path)
	if err != nil {
		log.Fatal(err)
	}
	w := csv.NewWriter(f)
	w.Write([]string{"from", "to", "amount", "status"})
	w.WriteAll(bank.journal)
	if err := errors.Join(w.Error(), f.Close()); err != nil {
		log.Fatal(err)
	}
	data, _ := os.ReadFile(path)
	fmt.Print(string(data))
	rows, err := csv.NewReader(strings.NewReader(string(data))).ReadAll()
	tw := tabwriter.NewWriter(os.Stdout, 5, 0, 1, '.', 0)
	for _, r := range rows {
		fmt.Fprintln(tw, strings.Join(r, "\t"))
	}
	tw.Flush()
	fmt.Println(len(rows), err, *verbose, flag.NArg(), filepath.Ext(path), filepath.Base(path))
	_, err = os.Open("missing.txt")
	var pe *os.PathError
	fmt.Println(err, errors.Is(err, os.ErrNotExist), errors.As(err, &pe) && pe.Op == "open")
	defer fmt.Println("not printed")
	log.Fatalln("the end")
}
